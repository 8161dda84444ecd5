import com.google.gson.JsonObject;
import io.lettuce.core.resource.ClientResources;
import io.netty.resolver.DefaultAddressResolverGroup;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.logging.LogManager;

/** Helpers for running a Java program against the benchmark's servers. */
final class Bench {
  static final String USER = System.getenv("CACHE_USER");
  static final String PASSWORD = System.getenv("CACHE_PASSWORD");

  private Bench() {}

  /** Turns logging off, trusts the benchmark's CA, and exits the JVM when its input is closed. */
  static void prepare() throws IOException, GeneralSecurityException {
    LogManager.getLogManager().reset();
    new Thread(Bench::endWithInput).start();
    var authority = Path.of(System.getenv("CACHE_CA_FILE"));
    var store = KeyStore.getInstance("JKS");
    store.load(null, null);
    var file = Files.createTempFile(authority.getParent(), "trust", ".jks");
    try (var in = Files.newInputStream(authority);
        var out = Files.newOutputStream(file)) {
      store.setCertificateEntry(
          "bench", CertificateFactory.getInstance("X.509").generateCertificate(in));
      store.store(out, new char[0]);
    }
    System.setProperty("javax.net.ssl.trustStore", file.toString());
  }

  /** Lettuce's own resolver would query a name server. The JVM's resolver reads the benchmark's hosts file. */
  static ClientResources.Builder resources() {
    return ClientResources.builder().addressResolverGroup(DefaultAddressResolverGroup.INSTANCE);
  }

  /** Increments a new key ten times a second, and prints each result. Keeps its first client. */
  static Void write(String name, Callable<Consumer<String>> connect) throws InterruptedException {
    Consumer<String> increment = null;
    for (int n = 1; ; n++, Thread.sleep(100)) {
      var key = name + ":" + n;
      var line = new JsonObject();
      line.addProperty("key", key);
      line.addProperty("sentAt", System.currentTimeMillis());
      try {
        if (increment == null) {
          increment = connect.call();
          line.addProperty("sentAt", System.currentTimeMillis());
        }
        increment.accept(key);
      } catch (Exception failure) {
        line.addProperty("error", describe(failure));
      }
      line.addProperty("at", System.currentTimeMillis());
      System.out.println(line);
    }
  }

  private static String describe(Throwable failure) {
    var reason =
        failure.getSuppressed().length > 0 ? failure.getSuppressed()[0] : failure.getCause();
    return reason == null ? failure.toString() : failure + ": " + describe(reason);
  }

  private static void endWithInput() {
    try {
      System.in.transferTo(OutputStream.nullOutputStream());
    } catch (IOException broken) {
      // Treat a read error as the end of the input.
    }
    Runtime.getRuntime().halt(0);
  }
}
