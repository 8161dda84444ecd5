import failover.JedisCache;
import failover.LettuceCache;
import failover.Primary.Member;
import failover.SpringCache;
import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.failover.api.DatabaseConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.springframework.data.redis.core.StringRedisTemplate;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.MultiDbClient;
import redis.clients.jedis.MultiDbConfig;
import redis.clients.jedis.SslOptions;

/** Writes with a program from the docs, or with the same library and its defaults. */
final class Writer {
  private static final List<Member> MEMBERS =
      Stream.of(System.getenv("CACHE_MEMBERS").split(","))
          .map(member -> member.split("[=:]"))
          .map(parts -> new Member(parts[0], parts[1], Integer.parseInt(parts[2])))
          .toList();

  public static void main(String[] args) throws Exception {
    Bench.prepare();
    Bench.write(System.getenv("WRITER_NAME"), connector(String.join(" ", args)));
  }

  private static Callable<Consumer<String>> connector(String name) {
    return switch (name) {
      case "lettuce program" ->
          () ->
              new LettuceCache(MEMBERS, Bench.USER, Bench.PASSWORD, Bench.resources())
                      .connection()
                      .sync()
                  ::incr;
      case "lettuce defaults" -> lettuceDefaults();
      case "jedis program" -> () -> JedisCache.connect(MEMBERS, Bench.USER, Bench.PASSWORD)::incr;
      case "jedis defaults" -> Writer::jedisDefaults;
      case "spring program" -> Writer::spring;
      default -> throw new IllegalArgumentException("There is no writer called " + name);
    };
  }

  private static Callable<Consumer<String>> lettuceDefaults() {
    var second = Duration.ofSeconds(1);
    var socket = SocketOptions.builder().connectTimeout(second).build();
    var options = ClientOptions.builder().socketOptions(socket).build();
    var databases = new ArrayList<DatabaseConfig>();
    for (var member : MEMBERS) {
      var uri =
          RedisURI.Builder.redis(member.host(), member.port())
              .withSsl(true)
              .withAuthentication(Bench.USER, Bench.PASSWORD)
              .withTimeout(second)
              .build();
      databases.add(
          DatabaseConfig.builder(uri).clientOptions(options).weight(weight(member)).build());
    }
    var client =
        io.lettuce.core.failover.MultiDbClient.create(Bench.resources().build(), databases);
    return () -> client.connect().sync()::incr;
  }

  private static Consumer<String> jedisDefaults() {
    var config =
        DefaultJedisClientConfig.builder()
            .sslOptions(SslOptions.defaults())
            .user(Bench.USER)
            .password(Bench.PASSWORD)
            .timeoutMillis(1000)
            .build();
    var databases = MultiDbConfig.builder();
    for (var member : MEMBERS) {
      databases.database(new HostAndPort(member.host(), member.port()), weight(member), config);
    }
    return MultiDbClient.builder().multiDbConfig(databases.build()).build()::incr;
  }

  private static Consumer<String> spring() throws InterruptedException {
    var factory = new SpringCache(JedisCache.connect(MEMBERS, Bench.USER, Bench.PASSWORD));
    factory.afterPropertiesSet();
    return new StringRedisTemplate(factory).opsForValue()::increment;
  }

  private static float weight(Member member) {
    return member.equals(MEMBERS.get(0)) ? 1.0f : 0.5f;
  }
}
