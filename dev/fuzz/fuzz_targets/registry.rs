//! What the Schema Registry reads: requests, the schemas in them, and users' records.
//!
//! `tests/fuzz_corpus.rs` has this file as a module, so that clippy sees it.
#![cfg_attr(not(test), no_main)]

use std::ops::RangeInclusive;
use std::sync::{Arc, Mutex};

use bellwether_env::task::Boxed;
use bellwether_registry::{Cluster, Registry, Settings};
use bellwether_trace::NodeId;
use bellwether_wire::messages::{
    FetchResponse, IncrementalAlterConfigsResponse, ListOffsetsResponse, MetadataResponse, ProduceResponse,
};
use bellwether_wire::{RequestKind, ResponseKind, batch};

#[cfg(not(test))]
libfuzzer_sys::fuzz_target!(|data: &[u8]| registry(data));

/// One partition in memory: its batches, and its end offset.
#[derive(Default)]
struct Partition(Mutex<(Vec<u8>, i64)>);

impl Cluster for Partition {
    fn ask(
        &self,
        _: Option<NodeId>,
        _: RangeInclusive<i16>,
        request: RequestKind,
    ) -> Boxed<'_, Result<ResponseKind, String>> {
        let (log, end) = &mut *self.0.lock().unwrap();
        let response = match request {
            RequestKind::Metadata(_) => {
                let mut response = MetadataResponse::default();
                add(&mut add(&mut response.topics).partitions);
                Ok(response.into())
            }
            RequestKind::ListOffsets(_) => {
                let mut response = ListOffsetsResponse::default();
                add(&mut add(&mut response.topics).partitions).offset = 0;
                Ok(response.into())
            }
            RequestKind::Fetch(_) => {
                let mut response = FetchResponse::default();
                let data = add(&mut add(&mut response.responses).partitions);
                (data.records, data.high_watermark) = (Some(log.clone().into()), *end);
                Ok(response.into())
            }
            RequestKind::Produce(request) => {
                let mut response = ProduceResponse::default();
                add(&mut add(&mut response.responses).partition_responses).base_offset = *end;
                let sent = request.topic_data[0].partition_data[0].records.as_ref().unwrap();
                let stored = [&end.to_be_bytes(), &sent[8..]].concat();
                *end = batch::parse_header(&stored).unwrap().next_offset();
                log.extend(stored);
                Ok(response.into())
            }
            RequestKind::IncrementalAlterConfigs(_) => {
                let mut response = IncrementalAlterConfigsResponse::default();
                add(&mut response.responses);
                Ok(response.into())
            }
            _ => Err("not supported".to_owned()),
        };
        Box::pin(async { response })
    }
}

fn add<T: Default>(items: &mut Vec<T>) -> &mut T {
    items.push(T::default());
    items.last_mut().unwrap()
}

/// Each line is a request (`METHOD PATH BODY`), a schema to register (`TYPE SUBJECT TEXT`) or a record's value. The
/// partition never fails, so no request may get a server error.
pub fn registry(data: &[u8]) {
    let registry = Registry::new(Arc::new(Partition::default()), Settings::default());
    tokio::runtime::Builder::new_current_thread().enable_time().build().unwrap().block_on(async {
        for line in data.split(|&byte| byte == b'\n') {
            registry.decoder().await.decode(line, None);
            let line = String::from_utf8_lossy(line);
            let response = match line.splitn(3, ' ').collect::<Vec<_>>()[..] {
                [format @ ("AVRO" | "PROTOBUF" | "JSON"), subject, text] => {
                    let body = serde_json::json!({"schemaType": format, "schema": text}).to_string();
                    registry.respond("POST", &format!("/subjects/{subject}/versions"), body.as_bytes()).await
                }
                [method, path, ref body @ ..] => registry.respond(method, path, body.concat().as_bytes()).await,
                _ => continue,
            };
            assert!(response.status < 500, "{line}: {}", response.body);
        }
    });
}
