{{ include "common.sparkConfigMap" . }}
