{{- if ne (toString (.Values.policies).forbidBorrowedSecrets) "false" }}
{{- $rules := list (dict "apiGroups" (list "quorate.io") "resources" (list "users") "operations" (list "CREATE" "UPDATE")) }}
{{- include "quorate.admissionPolicy" (dict "root" $ "name" "user-secrets" "rules" $rules) }}
  validations:
    # Quorate copies the value into the User's binding. Any other edit of the spec could send it to another cluster.
    - expression: >-
        !has(object.spec.secret) || (oldObject != null && oldObject.spec == object.spec)
        || authorizer.group('').resource('secrets').namespace(request.namespace).name(object.spec.secret).check('get').allowed()
      message: "policies.forbidBorrowedSecrets: you may not read the Secret in spec.secret. Remove it, and Quorate generates a password"
{{- end }}
