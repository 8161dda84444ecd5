package failover;

import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import redis.clients.jedis.MultiDbClient;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.UnifiedJedis;

/** A connection factory for Spring Data Redis, on the client of {@link JedisCache#connect}. */
public final class SpringCache extends JedisConnectionFactory {
  private final MultiDbClient client;

  public SpringCache(MultiDbClient client) {
    this.client = client;
  }

  @Override
  protected RedisClient createRedisClient(RedisStandaloneConfiguration configuration) {
    return null; // Spring would create a client of its own, for localhost.
  }

  @Override
  protected UnifiedJedis getRequiredRedisClient() {
    return client;
  }

  @Override
  public void destroy() {
    super.destroy();
    client.close();
  }
}
