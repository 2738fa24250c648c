//! The types of ApiVersionsResponse. Written by `cargo xtask schemas`.

use super::codec::prelude::*;

message!(ApiVersionsResponse, 0..=5, 3);

structure! {
    ApiVersionsResponse {
        error_code with_error_code: i16 = unset(), ALL;
        api_keys with_api_keys: Vec<ApiVersion> = unset(), ALL;
        throttle_time_ms with_throttle_time_ms: i32 = unset(), since(1).ignorable();
        supported_features with_supported_features: Vec<SupportedFeatureKey> = unset(), since(3).tagged(0).ignorable();
        finalized_features_epoch with_finalized_features_epoch: i64 = -1, since(3).tagged(1).ignorable();
        finalized_features with_finalized_features: Vec<FinalizedFeatureKey> = unset(), since(3).tagged(2).ignorable();
        zk_migration_ready with_zk_migration_ready: bool = false, since(3).tagged(3).ignorable();
    }
}

structure! {
    FinalizedFeatureKey {
        name with_name: StrBytes = unset(), since(3);
        max_version_level with_max_version_level: i16 = unset(), since(3);
        min_version_level with_min_version_level: i16 = unset(), since(3);
    }
}

structure! {
    SupportedFeatureKey {
        name with_name: StrBytes = unset(), since(3);
        min_version with_min_version: i16 = unset(), since(3);
        max_version with_max_version: i16 = unset(), since(3);
    }
}

structure! {
    ApiVersion {
        api_key with_api_key: i16 = unset(), ALL;
        min_version with_min_version: i16 = unset(), ALL;
        max_version with_max_version: i16 = unset(), ALL;
    }
}
