import failover.Reconnect;
import io.lettuce.core.ClientOptions;
import io.lettuce.core.ClientOptions.DisconnectedBehavior;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.TimeoutOptions;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.Delay;
import java.security.Security;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import redis.clients.jedis.Connection;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.SslOptions;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.util.Pool;

/** The Java settings from docs/clients.md. Each argument selects a client, which runs in its own thread. */
final class Settings {
  private static final String HOST = System.getenv("CACHE_HOST");
  private static final int PORT = Integer.parseInt(System.getenv("CACHE_PORT"));
  private static final Duration SECOND = Duration.ofSeconds(1);

  public static void main(String[] names) throws Exception {
    Security.setProperty("networkaddress.cache.ttl", "1");
    Bench.prepare();
    var threads = Executors.newCachedThreadPool();
    for (var name : names) {
      var connect = connector(name);
      threads.submit(() -> Bench.write("{bench}" + name, connect));
    }
  }

  private static Callable<Consumer<String>> connector(String name) {
    return switch (name) {
      case "Jedis" -> Settings::jedis;
      case "Jedis, timeouts only" -> () -> jedisClient()::incr;
      case "Jedis cluster" -> () -> jedisCluster(1);
      case "Jedis cluster, timeouts only" ->
          () -> jedisCluster(RedisClusterClient.DEFAULT_MAX_ATTEMPTS);
      case "Lettuce" -> lettuce(resources(), options(ClientOptions.builder()).build());
      case "Lettuce, timeouts only" ->
          lettuce(Bench.resources().build(), timeouts(ClientOptions.builder()).build());
      case "Lettuce cluster" -> lettuceCluster();
      case "Spring Data Redis" -> spring();
      default -> throw new IllegalArgumentException("There is no client called " + name);
    };
  }

  private static JedisClientConfig jedisConfig() {
    return DefaultJedisClientConfig.builder()
        .timeoutMillis(1000)
        .sslOptions(SslOptions.builder().sslProtocol("TLSv1.2").build())
        .user(Bench.USER)
        .password(Bench.PASSWORD)
        .build();
  }

  private static RedisClient jedisClient() {
    var client = RedisClient.builder().hostAndPort(HOST, PORT).clientConfig(jedisConfig()).build();
    fill(client.getPool());
    return client;
  }

  private static Consumer<String> jedis() {
    var client = jedisClient();
    return key -> {
      try {
        client.incr(key);
      } catch (JedisException failure) {
        client.getPool().clear();
        throw failure;
      }
    };
  }

  private static Consumer<String> jedisCluster(int attempts) {
    var client =
        RedisClusterClient.builder()
            .nodes(Set.of(new HostAndPort(HOST, PORT)))
            .clientConfig(jedisConfig())
            .maxAttempts(attempts)
            .build();
    client.getClusterNodes().values().forEach(Settings::fill);
    return client::incr;
  }

  /** A busy application has several open connections, on which a command can be retried. */
  private static void fill(Pool<Connection> pool) {
    Stream.generate(pool::getResource).limit(4).toList().forEach(Connection::close);
  }

  private static RedisURI uri() {
    return RedisURI.Builder.redis(HOST, PORT)
        .withTimeout(SECOND)
        .withSsl(true)
        .withAuthentication(Bench.USER, Bench.PASSWORD)
        .build();
  }

  private static ClientResources resources() {
    return Bench.resources()
        .nettyCustomizer(new Reconnect())
        .reconnectDelay(Delay.constant(Duration.ofMillis(250)))
        .build();
  }

  private static <B extends ClientOptions.Builder> B timeouts(B options) {
    options.timeoutOptions(TimeoutOptions.enabled(SECOND));
    options.socketOptions(SocketOptions.builder().connectTimeout(SECOND).build());
    return options;
  }

  private static <B extends ClientOptions.Builder> B options(B options) {
    timeouts(options).disconnectedBehavior(DisconnectedBehavior.REJECT_COMMANDS);
    return options;
  }

  private static Callable<Consumer<String>> lettuce(
      ClientResources resources, ClientOptions options) {
    var client = io.lettuce.core.RedisClient.create(resources, uri());
    client.setOptions(options);
    return () -> client.connect().sync()::incr;
  }

  private static Callable<Consumer<String>> lettuceCluster() {
    var client = io.lettuce.core.cluster.RedisClusterClient.create(resources(), uri());
    client.setOptions(options(ClusterClientOptions.builder()).build());
    return () -> client.connect().sync()::incr;
  }

  private static Callable<Consumer<String>> spring() {
    var server = new RedisStandaloneConfiguration(HOST, PORT);
    server.setUsername(Bench.USER);
    server.setPassword(Bench.PASSWORD);
    var client =
        LettuceClientConfiguration.builder()
            .commandTimeout(SECOND)
            .clientOptions(options(ClientOptions.builder()).build())
            .clientResources(resources())
            .useSsl()
            .build();
    var factory = new LettuceConnectionFactory(server, client);
    factory.afterPropertiesSet();
    return () -> new StringRedisTemplate(factory).opsForValue()::increment;
  }
}
