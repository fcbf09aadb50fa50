# shellcheck shell=sh
# Downloads $URL to $FILE unless it is there, continuing an interrupted download, and then deletes earlier models.
fail() { echo "Cannot download $URL: $1" | tee /dev/termination-log; exit 1; }
discard() { rm -f "$FILE.part"; fail "$1"; }
others() { find "${FILE%/*}" -maxdepth 1 -name "$1" ! -name "${FILE##*/}*" -exec rm {} +; }

if [ -f "$FILE" ]; then echo "The model is on the volume."; exit; fi
others '*.gguf.part'
echo "Downloading $URL"
while sleep 15; do [ ! -f "$FILE.part" ] || echo "$(du -m "$FILE.part" | cut -f1) MiB so far"; done &
# The token goes through a pipe, not the arguments; curl does not pass it on to another host.
problem=$(printf '%s' "${TOKEN:+Authorization: Bearer $TOKEN}" | curl --fail --silent --show-error --location --header @- \
  --connect-timeout 20 --speed-limit 1000 --speed-time 60 --continue-at - --output "$FILE.part" "$URL" 2>&1) ||
  case $? in
    22) fail "$problem. Check model.url; a private or gated model needs model.token." ;;
    23) fail "the volume is full. Increase persistence.size." ;;
    33) discard "the server cannot continue a download, so it begins again." ;;
    *) fail "$problem. Without internet access, name a mirror in model.url or a claim in model.claim." ;;
  esac
[ "$(head -c 4 "$FILE.part")" = GGUF ] || discard "it is not a GGUF file. On Hugging Face, take the address with /resolve/, not /blob/."
if [ -n "$SHA256" ]; then
  digest=$(sha256sum "$FILE.part" | cut -d' ' -f1)
  [ "$digest" = "$SHA256" ] || discard "its SHA-256 is $digest, not $SHA256."
fi
sync "$FILE.part"
mv "$FILE.part" "$FILE"
others '*.gguf'
echo "The model is downloaded."
