<!-- A project that depends on the library and on nothing else. build/install-packages.sh sets the two properties library.*. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>app</groupId>
  <artifactId>app</artifactId>
  <version>1</version>
  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>
  <repositories>
    <repository>
      <id>library</id>
      <url>${library.repository}</url>
    </repository>
  </repositories>
  <dependencies>
    <dependency>
      <groupId>io.github.cdk8s-data</groupId>
      <artifactId>cdk8s-data</artifactId>
      <version>${library.version}</version>
    </dependency>
  </dependencies>
</project>
