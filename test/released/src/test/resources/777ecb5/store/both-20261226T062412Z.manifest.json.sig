{"format":1,"algorithm":"Ed25519","keyId":"b093bf985b2d9c20","signature":"vierzouFPQ63W1kIO6U+G2lpbt95MSzgJ+N+un8lyXdnnaIVl7HyKKS66US4zift9VYobPTtPkPQSE9awzRyDQ=="}
