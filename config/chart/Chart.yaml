apiVersion: v2
name: rekindle
description: Backs up, verifies and restores etcd
type: application
version: 0.3.0-SNAPSHOT
appVersion: 0.3.0-SNAPSHOT
kubeVersion: ">=1.30.0-0"
keywords: [etcd, backup, restore]
