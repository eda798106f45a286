# The head of a file-based catalog for OLM. "opm render" appends the bundle.
schema: olm.package
name: quorate
defaultChannel: alpha
---
schema: olm.channel
package: quorate
name: alpha
entries: [{ name: quorate.v0.6.0, skipRange: <0.6.0 }]
