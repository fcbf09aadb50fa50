# Calls etcd's JSON API: etcd HOST PATH BODY. Sourced by other scripts.
etcd() { curl -sS --fail-with-body --connect-timeout 3 --max-time "${ETCD_SECONDS:-10}" "http://$1:2379/v3/$2" -d "$3"; }

# Reads, from a majority, the key that the first filer writes when it starts on a store.
store_id() { etcd 127.0.0.1 kv/range "{\"key\": \"$(printf filer.store.id | base64)\"}"; }
