#!/bin/bash
# Decides whether a server joins, starts the cluster or waits. Galera cannot: a server that is off does not know what the others wrote later.

# Takes this server's name, and "forced" if a person allows a start without the others, or the history that they keep. Reads a line for each server, this one included:
#   NAME primary | replica | starting | silent
#   NAME waiting HISTORY POSITION START      HISTORY is Galera's UUID, "empty" for a new volume, or "partial" for an unfinished copy
# Prints "join", "start", "start anew" for a start that begins another history, or "wait" and the reason.
decide() {
  local me=$1 forced=${2:-} name state history position silent='' busy='' own='' partial='' newest='' highest=-2 histories=''
  local -a lines
  mapfile -t lines
  for name in "${lines[@]}"; do
    read -r name state history position _ <<<"$name"
    case $state in
      primary | replica) echo join; return ;;
      silent) silent+=" $name" ;;
      waiting) [ "$name" != "$me" ] || own=$history ;;
      *) busy+=" $name" ;;
    esac
  done
  [ -z "$busy" ] || { echo "wait for$busy to start or to give up"; return; }
  [ -z "$silent" ] || [ -n "$forced" ] || { echo "wait for$silent, which may have newer data"; return; }

  for name in "${lines[@]}"; do
    read -r name state history position _ <<<"$name"
    [[ $state = waiting && $history != empty ]] || continue
    [ "$history" != partial ] || { partial=yes; continue; }
    [[ $forced != "$own" || $history = "$own" ]] || continue
    [[ $histories = *$history* ]] || histories+=" $history"
    # Of equals the first starts, unless a person has chosen this one.
    if [ "$position" -gt "$highest" ] || [[ $position = "$highest" && $forced && $name = "$me" ]]; then newest=$name highest=$position; fi
  done
  if [ -z "$newest" ]; then
    [ -z "$partial$silent" ] || { echo "wait for a server that has the data"; return; }
    newest=${lines[0]%% *}
  fi
  if [[ $histories = " "*" "* ]]; then echo "wait for a person to choose: the volumes are of different clusters,$histories; this one has $own"
  elif [ "$newest" != "$me" ]; then echo "wait for $newest, which has the newest data"
  else echo "start${forced:+ anew}"; fi
}
