apiVersion: v2
name: tongguan
description: Decides whether used cars may be exported from China, and issues certificates for those that may
type: application
version: 0.7.0
appVersion: "0.7.0"
kubeVersion: ">=1.27.0-0"
