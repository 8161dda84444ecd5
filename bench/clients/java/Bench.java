import io.lettuce.core.resource.ClientResources;
import io.netty.resolver.DefaultAddressResolverGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.logging.LogManager;

/** What a Java program needs to run against the servers of a bench. */
final class Bench {
  static final String USER = System.getenv("CACHE_USER");
  static final String PASSWORD = System.getenv("CACHE_PASSWORD");

  private Bench() {}

  /** Turns logging off, and has the JVM trust the bench's authority in place of Amazon's. */
  static void prepare() throws IOException, GeneralSecurityException {
    LogManager.getLogManager().reset();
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

  /** Lettuce's own resolver would ask a name server. The JVM's reads the bench's hosts file. */
  static ClientResources.Builder resources() {
    return ClientResources.builder().addressResolverGroup(DefaultAddressResolverGroup.INSTANCE);
  }
}
