# "Keep the last 3" keeps a whole day of backups, because minAge is 24h by default. This says so at kubectl apply. It refuses nothing.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: retention-warning.rekindle.dev
spec:
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
    - apiGroups: [rekindle.dev]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE]
      resources: [etcdbackupschedules]
  matchConditions:
  - name: the-spec-changes
    expression: oldObject == null || object.spec != oldObject.spec
  # Defaults are filled in before admission, so a minAge of 24h counts as not set.
  - name: a-count-beside-the-default-age
    expression: >-
      has(object.spec.retention) && has(object.spec.retention.keepLast) && object.spec.retention.minAge == '24h'
      && !has(object.spec.retention.keepHourly) && !has(object.spec.retention.maxAge) && !has(object.spec.retention.maxTotalSize)
  variables:
  - name: words
    expression: object.spec.schedule.split(' ').filter(word, word != '' && !word.contains('TZ='))
  # How many minutes of an hour and how many hours of a day the first two fields name. A part is a range and perhaps a step.
  - name: counts
    expression: >-
      [0, 1].map(field, variables.words[field].split(',').map(text, text.split('/')).map(part,
        ((part[0] in ['*', '?'] ? [59, 23][field]
          : part[0].contains('-') ? int(part[0].split('-')[1]) - int(part[0].split('-')[0])
          : part.size() == 2 ? [59, 23][field] - int(part[0])
          : 0) / (part.size() == 2 ? int(part[1]) : 1)) + 1).sum())
  - name: runsPerDay
    expression: >-
      variables.words[0] == '@hourly' ? 24
      : variables.words[0] == '@every' && !variables.words[1].matches('[dw]') ? 86400 / duration(variables.words[1]).getSeconds()
      : variables.words[0].startsWith('@') ? 1
      : variables.counts[0] * variables.counts[1]
  validations:
  - expression: variables.runsPerDay <= object.spec.retention.keepLast
    messageExpression: >-
      'of a day\'s backups: ' + string(object.spec.retention.keepLast) + ' kept, ' + string(variables.runsPerDay - object.spec.retention.keepLast)
      + ' held until they are 24h old (minAge). Set retention.minAge: 0s to delete them sooner, or 1d to keep them without this warning'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: retention-warning.rekindle.dev
spec:
  policyName: retention-warning.rekindle.dev
  validationActions: [Warn]
