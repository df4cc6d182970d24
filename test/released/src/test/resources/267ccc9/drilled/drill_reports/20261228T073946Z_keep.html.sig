{"format":1,"algorithm":"Ed25519","keyId":"9ac608733273b6ab","signature":"gLwwRg+fdItuaEEpjPXYpuETHOgbtTvzJ0f2LgGLB2lHxu4v/UBpJODNSLUA5lcG1XrqSMN9kb7YOTKNE/u8Cg=="}
