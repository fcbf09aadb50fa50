bindings: {database: runs-binding, objectStore: artifacts-binding}
