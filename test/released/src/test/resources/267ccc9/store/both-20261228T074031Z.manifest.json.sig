{"format":1,"algorithm":"Ed25519","keyId":"9ac608733273b6ab","signature":"EoG40FD3Gji4ewiHPhV17KcSIQYex1TDaqH9pKkV9SiBbs8ANeq6Oh1P+efrjcjft02lj+/aU7/XhESdSYpdAQ=="}
