{{ include "common.sparkAccess" . }}
