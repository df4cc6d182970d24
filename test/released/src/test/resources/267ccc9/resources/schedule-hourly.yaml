# Runs hourly. Keeps all backups for two days, daily ones for two weeks, weekly ones for two months and monthly ones for a year. Deleting the schedule keeps its
# backups. The namespace needs the label rekindle.dev/destination=aws. That destination locks objects for 30 days.
apiVersion: rekindle.dev/v1alpha1
kind: EtcdBackupSchedule
metadata:
  name: prod-hourly
spec:
  schedule: "7 * * * *"
  immediate: true
  template:
    labels:
      team: a
    source:
      etcdCluster:
        name: prod
    destination:
      name: aws
  retention:
    keepHourly: 48
    keepDaily: 14
    keepWeekly: 8
    keepMonthly: 12
    minVerified: 3
