{{ include "common.sparkTest" . }}
