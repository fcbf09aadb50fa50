import org.apache.spark.sql.Row;
import org.apache.spark.sql.connect.SparkSession;

/** Compacts each table of the catalog and expires its old snapshots. One that fails does not stop the others. */
public class MaintainTables {
  static SparkSession spark;
  static String failures = "";

  public static void main(String[] arguments) throws Exception {
    spark = SparkSession.builder().remote(System.getenv("SPARK_REMOTE")).create();
    maintainNamespacesIn("lake");
    spark.close();
    System.err.print(failures);
    System.exit(failures.isEmpty() ? 0 : 1);
  }

  static void maintainNamespacesIn(String parent) {
    for (Object row : sql("SHOW NAMESPACES IN " + parent)) {
      String namespace = "lake." + ((Row) row).getString(0);
      for (Object table : sql("SHOW TABLES IN " + namespace)) {
        maintain(namespace + ".`" + ((Row) table).getString(1).replace("`", "``") + "`");
      }
      maintainNamespacesIn(namespace);
    }
  }

  static void maintain(String table) {
    String argument = "table => '" + table.replace("\\", "\\\\").replace("'", "\\'") + "'";
    try {
      if ("false".equalsIgnoreCase(firstRow("SHOW TBLPROPERTIES " + table + " ('gc.enabled')").getString(1))) return;
      Row compacted = firstRow("CALL lake.system.rewrite_data_files(" + argument + ")");
      Row expired = firstRow("CALL lake.system.expire_snapshots(" + argument + ", stream_results => true)");
      System.out.println(table + ": " + compacted.get(0) + " files compacted, " + expired.get(0) + " deleted");
    } catch (Exception error) {
      failures += table + ": " + error.toString().split("\n")[0] + "\n";
    }
  }

  static Row firstRow(String statement) {
    return (Row) sql(statement)[0];
  }

  static Object[] sql(String statement) {
    return (Object[]) spark.sql(statement).collect();
  }
}
