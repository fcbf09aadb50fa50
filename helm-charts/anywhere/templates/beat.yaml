{{- include "anywhere.deployment" (dict "root" . "component" "beat" "settings" .Values.beat "probes" (include "anywhere.beaconProbes" (dict "kind" "beat"))) }}
