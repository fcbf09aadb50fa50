import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.streaming.StreamingQuery;
import org.apache.spark.sql.streaming.StreamingQueryListener;
import org.apache.spark.sql.streaming.StreamingQueryProgress;

/** Passes the events of streaming queries to stream.py: a line for each, with its kind and its JSON. */
public class QueryEvents extends StreamingQueryListener {
  @Override
  public void onQueryStarted(QueryStartedEvent event) {
    // Spark calls this before the first batch.
    if (event.name() == null) {
      System.err.println("A query has no name, so it would start over at each restart. Add .queryName(\"NAME\") to its writeStream.");
      Runtime.getRuntime().halt(1);
    }
    send("started", event.json());
    StreamingQuery query = SparkSession.active().streams().get(event.id());
    if (query != null) {
      Thread thread = new Thread(() -> awaitFirstTrigger(query));
      thread.setDaemon(true);
      thread.start();
    }
  }

  /** Spark has no event for a first trigger that finds no data, and the second may be hours away. */
  private static void awaitFirstTrigger(StreamingQuery query) {
    while (query.isActive() && query.lastProgress() == null) LockSupport.parkNanos(1_000_000_000L);
    StreamingQueryProgress progress = query.lastProgress();
    if (query.isActive() && progress.numInputRows() == 0) send("idle", progress.json());
  }

  @Override
  public void onQueryProgress(QueryProgressEvent event) {
    send("progress", event.progress().json());
  }

  @Override
  public void onQueryIdle(QueryIdleEvent event) {
    send("idle", event.json());
  }

  @Override
  public void onQueryTerminated(QueryTerminatedEvent event) {
    send("terminated", event.json());
  }

  private static synchronized void send(String kind, String json) {
    try {
      Files.writeString(Path.of("/run/spark/events"), kind + " " + json + "\n");
    } catch (IOException error) {
      throw new UncheckedIOException(error);
    }
  }
}
