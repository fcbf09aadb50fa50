apiVersion: anywhere/v1
kind: Stack
name: keycloak
version: 1.1.0
title: Keycloak
summary: Single sign-on with OpenID Connect and SAML.
category: security
rank: 210
keywords: [keycloak, sso, single sign-on, oidc, saml, identity, login, application]
license: Apache-2.0
maintainer: Anywhere
readme: |
  [Keycloak](https://www.keycloak.org) is an identity provider that signs users in to your apps. It keeps realms, users and sessions in
  PostgreSQL. Its volume is the folder `providers`, for extensions and themes.

  Give it a domain before applications use it: tokens name that as their issuer. Set [more options](https://www.keycloak.org/server/all-config)
  as `KC_` variables. Keycloak calls the first administrator temporary. If you replace that account, put the new login into `ADMIN_USERNAME` and
  `ADMIN_PASSWORD`, with which a test restore signs in.
plans:
  - {name: small, title: Small, summary: "1 GiB of memory, and one database server.", recommended: true}
  - {name: standard, title: Standard, summary: "2 GiB of memory, and three database servers."}
members:
  - {name: db, package: postgresql, title: Database, optional: true}
  - name: app
    package: webapp
    title: Keycloak
    bindings: [{path: bindings.database, member: db}]
    values:
      image: {registry: quay.io, repository: keycloak/keycloak, tag: 26.8.2}
      port: 8080
      persistence: {path: /opt/keycloak/providers, size: 1Gi}
      health: {path: /realms/master, startSeconds: 600}
      env:
        KC_DB: postgres
        KC_DB_URL_HOST: ${PGHOST}
        KC_DB_URL_PORT: ${PGPORT}
        KC_DB_URL_DATABASE: ${PGDATABASE}
        KC_DB_USERNAME: ${PGUSER}
        KC_DB_PASSWORD: ${PGPASSWORD}
        KC_CACHE: local
        KC_HTTP_ENABLED: "true"
        KC_HOSTNAME_STRICT: "false"
        KC_PROXY_HEADERS: xforwarded
    application:
      version: 26.8.2
      username: admin
      plans:
        small: {resources: {cpu: 250m, memory: 1Gi}}
        standard: {resources: {cpu: "1", memory: 2Gi}}
      configure: |
        [ -z "$ANYWHERE_APP_URL" ] || export KC_HOSTNAME="${KC_HOSTNAME:-$ANYWHERE_APP_URL}"
        [ "$ANYWHERE_DRILL" ] || export KC_BOOTSTRAP_ADMIN_USERNAME="$ADMIN_USERNAME" KC_BOOTSTRAP_ADMIN_PASSWORD="$ADMIN_PASSWORD"
      start: exec /opt/keycloak/bin/kc.sh start
      signIn: |
        ask() { /opt/keycloak/bin/kcadm.sh "$@" --config /tmp/session; }
        KC_CLI_PASSWORD=$ADMIN_PASSWORD ask config credentials --server "http://$HOST" --realm master --user "$ADMIN_USERNAME"
        ask get realms --fields id --format csv | grep -c .
      unit: realms
