bindings: {objectStore: lake-binding}
