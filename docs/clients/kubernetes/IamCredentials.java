import io.lettuce.core.RedisCredentials;
import io.lettuce.core.RedisCredentialsProvider;
import java.time.Duration;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4FamilyHttpSigner.AuthLocation;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.http.auth.spi.signer.SignRequest;

/** Gives Lettuce a new IAM token for each connection to the cluster that the pod started with. */
public final class IamCredentials implements RedisCredentialsProvider {
  // Both change with the host. AWS_REGION would be wrong for a cluster in another Region.
  private final String clusterId = requireVariable("REDIS_CLUSTER_ID");
  private final String region = requireVariable("REDIS_REGION");
  private final AwsCredentialsProvider podRole = DefaultCredentialsProvider.builder().build();
  private final String user;
  private final boolean isServerless;

  public IamCredentials(String user, boolean isServerless) {
    this.user = user;
    this.isServerless = isServerless;
  }

  /** Refreshing the role's credentials blocks, so it must not run on Lettuce's event loop. */
  @Override
  public Mono<RedisCredentials> resolveCredentials() {
    return Mono.fromSupplier(() -> RedisCredentials.just(user, signToken()))
        .subscribeOn(Schedulers.boundedElastic());
  }

  private String signToken() {
    SdkHttpRequest.Builder connect =
        SdkHttpRequest.builder()
            .method(SdkHttpMethod.GET)
            .protocol("http")
            .host(clusterId)
            .encodedPath("/")
            .putRawQueryParameter("Action", "connect")
            .putRawQueryParameter("User", user);
    if (isServerless) connect.putRawQueryParameter("ResourceType", "ServerlessCache");
    var unsigned =
        SignRequest.builder(podRole.resolveCredentials())
            .request(connect.build())
            .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "elasticache")
            .putProperty(AwsV4HttpSigner.REGION_NAME, region)
            .putProperty(AwsV4HttpSigner.AUTH_LOCATION, AuthLocation.QUERY_STRING)
            .putProperty(AwsV4HttpSigner.EXPIRATION_DURATION, Duration.ofMinutes(15))
            .build();
    return clusterId + "/?" + AwsV4HttpSigner.create().sign(unsigned).request().getUri().getRawQuery();
  }

  private static String requireVariable(String name) {
    String value = System.getenv(name);
    if (value == null) throw new IllegalStateException(name + " is not set: see deployment.yaml");
    return value;
  }
}
