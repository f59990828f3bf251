import java.util.concurrent.TimeUnit;
import org.apache.hadoop.fs.Path;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.streaming.StreamingQuery;
import org.apache.spark.sql.streaming.Trigger;

/**
 * Writes the numbers from 0 on as text files: {@code Distinct FOLDER}.
 *
 * The source has the last number of each micro-batch again in the next one, so a query that loses its state writes a number twice.
 * If the file FOLDER.stop exists, the query stops, and the program keeps running.
 */
public class Distinct {
  public static void main(String[] arguments) throws Exception {
    SparkSession spark = SparkSession.builder().getOrCreate();
    StreamingQuery query = spark.readStream().format("rate-micro-batch").option("rowsPerBatch", 100).option("numPartitions", 1).load()
        .selectExpr("string((value + 1) DIV 2) AS number").dropDuplicates()
        .writeStream().queryName("distinct").format("text")
        .trigger(Trigger.ProcessingTime(Long.parseLong(System.getenv("CHECKPOINT_EVERY_SECONDS")), TimeUnit.SECONDS))
        .start(arguments[0]);

    Path order = new Path(arguments[0] + ".stop");
    while (!query.awaitTermination(2000)) {
      if (order.getFileSystem(spark.sparkContext().hadoopConfiguration()).exists(order)) {
        query.stop();
        Thread.sleep(Long.MAX_VALUE);
      }
    }
  }
}
