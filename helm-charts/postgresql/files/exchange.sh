# Sourced by the other scripts to reach the object store through the sidecar (store.sh). With store=archive it is the backup storage.
exchange=/exchange patience=600

# exchange PUT|GET|DELETE KEY, exchange LIST PREFIX AFTER: sets status, and leaves the response in $carried. Put the request body there first.
begin_exchange() { id=$exchange/${store:-bound}-$BASHPID-$RANDOM$RANDOM carried=$id.data; }
exchange() {
  local waited=0
  status=000
  echo "$*" >"$id.new"
  mv "$id.new" "$id.ask"
  until [ -e "$id.said" ]; do
    [ $waited -lt $((patience * 10)) ] || { rm -f "$id".*; return 1; }
    waited=$((waited + 1))
    sleep 0.1
  done
  status=$(cat "$id.said")
  rm -f "$id.said"
  [[ $status = 2* ]]
}
end_exchange() { rm -f "$id".*; }

# Prints every key that begins with PREFIX; with a second argument, only the keys after it.
keys() {
  local after=${2:-} found
  begin_exchange
  while exchange LIST "$1" $after; do
    found=$(grep -o '<Key>[^<]*</Key>' "$carried" | sed 's/<[^>]*>//g') || true
    [ -z "$found" ] || echo "$found"
    grep -q '<IsTruncated>true</IsTruncated>' "$carried" || { end_exchange; return 0; }
    after=$(tail -1 <<<"$found")
  done
  end_exchange
  echo "the object store did not list its objects (status $status)" >&2
  return 1
}
