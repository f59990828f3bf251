import static org.apache.spark.sql.functions.expr;

import java.net.InetAddress;
import java.util.concurrent.Executors;
import org.apache.hadoop.fs.Path;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SparkSession;

/**
 * Computes the result of spark/applications/shuffle.py with Spark SQL: {@code Totals FOLDER COPY}.
 *
 * It writes the totals as Parquet to FOLDER/totals, and waits for the file FOLDER/host.go, where host is the name of the driver. It then reads
 * them again, and writes them as text to FOLDER/host and to COPY.
 */
public class Totals {
  public static void main(String[] arguments) throws Exception {
    String folder = arguments[0], output = folder + "/" + InetAddress.getLocalHost().getHostName();
    // This thread is no daemon and never ends, like those of many clients.
    Executors.newSingleThreadExecutor().submit(() -> { });
    SparkSession spark = SparkSession.builder().getOrCreate();

    Dataset<Row> totals = spark.range(0, 200_000, 1, 4).groupBy(expr("id * id % 101").as("key")).agg(expr("count(*)").as("n"), expr("sum(id)").as("total"));
    // While this object is reachable, Spark keeps the shuffle files.
    Dataset<Row> shuffled = spark.createDataFrame(totals.rdd(), totals.schema());
    shuffled.write().mode("overwrite").parquet(folder + "/totals");
    System.out.println("{\"event\": \"shuffled\"}");

    Path order = new Path(output + ".go");
    while (!order.getFileSystem(spark.sparkContext().hadoopConfiguration()).exists(order)) {
      Thread.sleep(2000);
    }
    Dataset<Row> lines = spark.read().schema(shuffled.schema()).parquet(folder + "/totals").select(expr("concat_ws(' ', key, n, total)"));
    lines.write().text(output);
    lines.write().text(arguments[1]);
    System.out.println("{\"event\": \"written\"}");
  }
}
