networkPolicy: {enabled: false}
metrics: {enabled: false}
