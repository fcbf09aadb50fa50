networkPolicy: {enabled: false}
