apiVersion: batch/v1
kind: Job
metadata:
  name: ariadne-swarm
spec:
  completionMode: Indexed
  completions: 8
  parallelism: 8
  # A shard that loses its worker or is killed runs again. The other shards continue in any case.
  backoffLimitPerIndex: 2
  podFailurePolicy:
    rules:
      - action: Ignore
        onPodConditions:
          - type: DisruptionTarget
            status: "True"
      # These exit codes are results, such as a failed seed, which a repetition would not change.
      - action: FailIndex
        onExitCodes:
          operator: In
          values: [1, 2, 3]
  template:
    spec:
      restartPolicy: Never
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
