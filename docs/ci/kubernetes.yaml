apiVersion: batch/v1
kind: Job
metadata:
  name: ariadne-swarm
spec:
  completionMode: Indexed
  completions: 8
  parallelism: 8
  template:
    spec:
      restartPolicy: OnFailure
      containers:
        - name: seeds
          image: ariadne
          args: [fuzz, swarm, --seeds, "100000", --results, /results]
          env:
            - name: SIM_SHARDS
              value: "8"
          volumeMounts:
            - name: results
              mountPath: /results
      volumes:
        - name: results
          persistentVolumeClaim:
            claimName: ariadne-results
