apiVersion: anywhere/v1
kind: Stack
name: wordpress
version: 1.0.1
title: WordPress
summary: Websites and blogs.
category: web
rank: 220
keywords: [wordpress, cms, blog, website, php, application]
license: GPL-2.0-or-later
maintainer: Anywhere
readme: |
  [WordPress](https://wordpress.org) is a content management system for websites and blogs.
  It keeps posts in MariaDB, and uploads, themes and plugins on its volume, which is `wp-content`. The core comes
  with the image and is updated with the package, or by the value `serverVersion`. A file may have 64 MB.
  To send mail, install an SMTP plugin.

  For an imported database whose tables do not begin with `wp_`, set the variable `TABLE_PREFIX`. The site's address follows the service's domain.
plans:
  - {name: small, title: Small, summary: "512 MiB of memory, 5 GiB of disk, and one database server.", recommended: true}
  - {name: standard, title: Standard, summary: "2 GiB of memory, 20 GiB of disk, and three database servers."}
members:
  - {name: db, package: mariadb, title: Database, optional: true}
  - name: app
    package: webapp
    title: WordPress
    bindings: [{path: bindings.mysql, member: db}]
    values:
      image: {registry: docker.io, repository: library/wordpress, tag: 7.1.5-apache}
      user: 33
      port: 80
      persistence: {path: /var/www/html/wp-content}
      health: {path: /is-installed.php, startSeconds: 300}
    application:
      version: 7.1.5
      username: admin
      secrets: [SECRET_KEY]
      plans:
        small: {resources: {cpu: 100m, memory: 512Mi}}
        standard: {resources: {cpu: "1", memory: 2Gi}, persistence: {size: 20Gi}}
      configure: |
        cd /var/www/html
        find /usr/src/wordpress -mindepth 1 -maxdepth 1 ! -name wp-content -exec cp -rt . {} +
        printf 'php_value %s 64M\n' upload_max_filesize post_max_size >>.htaccess
        rm wp-admin/install.php  # on an empty database, it would make the first visitor the administrator
        echo "<?php define('WP_INSTALLING', true); require 'wp-load.php'; is_blog_installed() || http_response_code(503);" >is-installed.php
        cat >wp-config.php <<'END'
        <?php
        foreach (['HOST' => 'HOST', 'NAME' => 'DATABASE', 'USER' => 'USER', 'PASSWORD' => 'PASSWORD'] as $name => $variable)
          define("DB_$name", getenv("MYSQL_$variable"));
        define('DB_CHARSET', 'utf8mb4');
        define('MYSQL_CLIENT_FLAGS', is_file('/bindings/mysql/ca.crt') ? MYSQLI_CLIENT_SSL : 0);
        $table_prefix = getenv('TABLE_PREFIX') ?: 'wp_';
        foreach (['AUTH', 'SECURE_AUTH', 'LOGGED_IN', 'NONCE'] as $name)
          foreach (["{$name}_KEY", "{$name}_SALT"] as $key) define($key, hash_hmac('sha256', $key, getenv('SECRET_KEY')));
        if (($_SERVER['HTTP_X_FORWARDED_PROTO'] ?? '') === 'https') $_SERVER['HTTPS'] = 'on';
        define('WP_HOME', getenv('ANYWHERE_APP_URL') ?: (isset($_SERVER['HTTPS']) ? 'https://' : 'http://') . ($_SERVER['HTTP_HOST'] ?? 'localhost'));
        define('WP_SITEURL', WP_HOME);
        define('WP_AUTO_UPDATE_CORE', false);
        define('DISABLE_WP_CRON', true);
        defined('ABSPATH') || define('ABSPATH', __DIR__ . '/');
        require_once ABSPATH . 'wp-settings.php';
        END
        [ -e "$mark" ] || [ "$ANYWHERE_DRILL" ] || cp -rn /usr/src/wordpress/wp-content/. wp-content
        MARK=$mark php <<'END'
        <?php
        register_shutdown_function(fn() => defined('IS_SET_UP') || exit(1));  // WordPress ends with 0 after an error
        define('WP_INSTALLING', true);
        require 'wp-load.php';
        require 'wp-admin/includes/upgrade.php';
        if (getenv('ANYWHERE_DRILL') && !is_blog_installed()) exit("The restored database has no site.\n");
        [$name, $password] = [getenv('ADMIN_USERNAME'), wp_slash(getenv('ADMIN_PASSWORD'))];
        is_blog_installed() ? wp_upgrade() : wp_install('WordPress', $name, 'admin@example.com', true, '', $password);
        getenv('ANYWHERE_DRILL') || is_file(getenv('MARK')) || username_exists($name) || wp_insert_user(['user_login' => $name, 'user_pass' => $password, 'role' => 'administrator']);
        define('IS_SET_UP', true);
        END
      hasScheduledWork: true
      start: |
        [ "$ANYWHERE_PAUSED" ] || while sleep 60; do php wp-cron.php || true; done &
        exec apache2-foreground
      signIn: |
        printf %s "$ADMIN_PASSWORD" | curl -fsS -o /dev/null -c /tmp/cookies --data-urlencode "log=$ADMIN_USERNAME" --data-urlencode pwd@- "http://$HOST/wp-login.php"
        grep -q wordpress_logged_in /tmp/cookies
        curl -fsS -o /dev/null -D - "http://$HOST/?rest_route=/wp/v2/posts" | grep -i '^x-wp-total:' | tr -dc 0-9
      unit: posts
