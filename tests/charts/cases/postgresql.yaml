# fixed: values that leave nothing to chance. restarts: changes that pods must restart for. quiet: changes they must not.
# refused: values that are refused, and words of the refusal.
fixed: {auth: {password: The-same-every-time, adminPassword: Also-the-same, replicationPassword: And-this-one}}
token: [shop, orders-db]
restarts:
  - {settings: {extra: {work_mem: 500}}}
  - {auth: {password: Another-password}}
  - {replicas: 3, synchronous: {replicas: 1}}
  - {bindings: {objectStore: files-binding}, backup: {enabled: true}}
  - {archive: {secret: shop-archive, prefix: shop/orders}}
  - {pooler: {enabled: true}}
  - {extensions: [vector]}
quiet:
  - {auth: {loginPasswords: '{"auth.adminPassword": "A-rotated-one", "auth.replicationPassword": "Another-one"}'}}
  - {networkPolicy: {clients: anywhere}}
  - {persistence: {size: 20Gi}}
refused:
  - {case: extensions for a version without a known image, values: {serverVersion: '18.99', extensions: [vector]}, words: begins with 18.99- to extensionImage.tags}
  - {case: an extension tag without versions, values: {extensionImage: {tags: [18-3-standard-trixie]}}, words: /extensionImage/tags/0}
  - case: a major upgrade to a lower PostGIS
    values: {serverVersion: '18.6', upgrade: {from: '17.12'}, extensions: [postgis]}
    words: PostGIS would go back from 3.7.0 to 3.6.4
  - {case: a user of an unknown database, values: {users: [{name: shop, database: shop}]}, words: Add it to databases}
  - {case: two users of one Secret, values: {users: [{name: a_z}, {name: a-z}]}, words: declared twice}
  - {case: a user named like a second login, values: {users: [{name: app_b}]}, words: /users/0/name}
  - {case: TLS that is required and off, values: {tls: {required: true}}, words: tls.required needs tls.enabled}
  - {case: a standby of nothing, values: {restore: {follow: true}}, words: restore.follow replays the archive}
  - {case: a major version that is not packaged, values: {serverVersion: '16.4'}, words: /serverVersion}
  - {case: the superuser as user, values: {auth: {username: postgres}}, words: /auth/username}
  - {case: a reserved name as user, values: {auth: {username: pg_monitor}}, words: /auth/username}
  - {case: the template as database, values: {auth: {database: template1}}, words: /auth/database}
  - {case: too many connections, values: {settings: {maxConnections: 100000}}, words: 'maximum: got 100,000, want 2,000'}
  - {case: shared buffers in percent, values: {settings: {sharedBuffers: 25%}}, words: /settings/sharedBuffers}
  - {case: a setting of the chart, values: {settings: {extra: {port: 1}}}, words: settings.extra must not contain port}
  - {case: an unknown type of service, values: {service: {type: ExternalName}}, words: must be one of}
  - {case: no server, values: {replicas: 0}, words: 'minimum: got 0, want 1'}
  - {case: more servers than names for copies, values: {replicas: 11}, words: 'maximum: got 11, want 10'}
  - {case: a primary beyond the one server, values: {replicas: 1, primary: 2}, words: 'primary is 2, but the only server has ordinal 0'}
  - {case: a primary that is not there, values: {replicas: 2, primary: 2}, words: 'primary is 2, but 2 servers have the ordinals 0 to 1'}
  - {case: more copies than replicas, values: {replicas: 2, synchronous: {replicas: 2}}, words: synchronous.replicas is 2}
  - {case: copies without a replica, values: {synchronous: {replicas: 1}}, words: no write would ever be acknowledged}
  - {case: the user of the replicas as user, values: {auth: {username: replicator}}, words: /auth/username}
  - {case: copies of one's own, values: {settings: {extra: {synchronous_standby_names: '*'}}}, words: settings.extra must not contain synchronous_standby_names}
  - {case: another primary to follow, values: {settings: {extra: {primary_conninfo: host=elsewhere}}}, words: settings.extra must not contain primary_conninfo}
  - {case: a command for the archive, values: {settings: {extra: {archive_command: /bin/true}}}, words: settings.extra must not contain archive_command}
  - {case: backups without a place, values: {backup: {enabled: true}}, words: backup.enabled needs an object store}
  - {case: a restore without a place, values: {restore: {prefix: shop/orders}}, words: restore.prefix needs an object store}
  - {case: a moment of no backup, values: {restore: {time: '2026-11-27 04:30:00Z'}}, words: restore.time sets the recovery target}
  - {case: a moment without a zone, values: {bindings: {objectStore: x}, restore: {prefix: shop/orders, time: '2026-11-27 04:30:00'}}, words: /restore/time}
  - {case: a moment in words, values: {bindings: {objectStore: x}, restore: {prefix: shop/orders, time: yesterday}}, words: /restore/time}
  - {case: a schedule in words, values: {backup: {schedule: daily}}, words: /backup/schedule}
  - {case: a folder above the bucket, values: {backup: {prefix: ../other}}, words: /backup/prefix}
  - {case: its own Secret as object store, values: {bindings: {objectStore: shop-binding}, backup: {enabled: true}}, words: is this service's own Secret}
  - {case: an archive without keys, values: {archive: {prefix: shop/orders}}, words: need archive.secret}
  - {case: two archives, values: {archive: {secret: x, prefix: a}, bindings: {objectStore: x}, backup: {enabled: true}}, words: The WAL goes to one place}
  - {case: an archive to restore without a folder, values: {archive: {secret: x, restore: true}}, words: archive.restore needs restore.prefix}
optional: [clientProbe]  # --reuse-values lacks it after an earlier chart
