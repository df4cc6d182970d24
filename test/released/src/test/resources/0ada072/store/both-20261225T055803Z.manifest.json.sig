{"format":1,"algorithm":"Ed25519","keyId":"d668dec2c8bf4f04","signature":"mSo8XrCRJwn9Zf6mC4soZGpOVAhle2CrVOIQ4Dm5xPLNgibeO4pYMLe7TeJfAzTuTAIABhjyy1a3tptz/GmoCQ=="}
