//! Requests that read how a cluster is set up, and change nothing.

use std::collections::BTreeMap;

use bellwether_trace::IntoMap as _;
use bellwether_wire::messages::describe_configs_request::DescribeConfigsResource;
use bellwether_wire::messages::describe_configs_response::DescribeConfigsResult;
use bellwether_wire::messages::{ApiVersionsRequest, DescribeConfigsRequest};
use bellwether_wire::{ResponseKind, StrBytes};

use super::admin::{BROKER, TOPIC, outcome};
use super::{Client, ClientError, Metadata, Topic, request};

/// Topics in one DescribeConfigs request.
const TOPICS_AT_ONCE: usize = 500;

/// Values by name. A setting without a value is left out.
type Configs = BTreeMap<String, String>;

impl Client {
    /// Every topic that this client may see, including the internal ones.
    pub async fn all_topics(&self) -> Result<BTreeMap<String, Result<Topic, ClientError>>, ClientError> {
        let request = request::all_topics();
        let ResponseKind::Metadata(response) = self.ask(request.into()).await? else {
            return Err(ClientError::Incomplete("Metadata".into()));
        };
        let mut all = BTreeMap::new();
        for topic in &response.topics {
            if let (Some(name), Err(error)) = (&topic.name, outcome("Metadata", Some(topic.error_code))) {
                all.insert(name.to_string(), Err(error));
            }
        }
        all.extend(Metadata::default().updated(response).topics.into_iter().map(|(name, topic)| (name, Ok(topic))));
        Ok(all)
    }

    /// The effective values of the settings `names`, for each of `topics`.
    pub async fn topic_configs(
        &self,
        topics: &[&str],
        names: &[&str],
    ) -> Result<BTreeMap<String, Result<Configs, ClientError>>, ClientError> {
        let mut all = BTreeMap::new();
        for some in topics.chunks(TOPICS_AT_ONCE) {
            let resources = some.iter().map(|topic| resource(TOPIC, topic, names)).collect();
            let response = self.ask(DescribeConfigsRequest::default().with_resources(resources).into()).await?;
            all.extend(results(response)?.iter().map(|result| (result.resource_name.to_string(), configs(result))));
        }
        Ok(all)
    }

    /// The effective values of the settings `names`, on each broker.
    pub async fn broker_configs(&self, names: &[&str]) -> Result<BTreeMap<i32, Configs>, ClientError> {
        let mut all = BTreeMap::new();
        for (id, address) in &self.refresh(&[]).await?.brokers {
            let request =
                DescribeConfigsRequest::default().with_resources(vec![resource(BROKER, &id.to_string(), names)]);
            let results = results(self.call(address, request.into()).await?)?;
            all.insert(*id, configs(results.first().ok_or_else(incomplete)?)?);
        }
        Ok(all)
    }

    /// The level of each finalized feature (KIP-584).
    pub async fn features(&self) -> Result<BTreeMap<String, i16>, ClientError> {
        let request = ApiVersionsRequest::default()
            .with_client_software_name(StrBytes::from_static_str("bellwether"))
            .with_client_software_version(StrBytes::from_static_str(env!("CARGO_PKG_VERSION")));
        let ResponseKind::ApiVersions(response) = self.ask(request.into()).await? else {
            return Err(ClientError::Incomplete("ApiVersions".into()));
        };
        outcome("ApiVersions", Some(response.error_code))?;
        Ok(response
            .finalized_features
            .iter()
            .map(|feature| (feature.name.to_string(), feature.max_version_level))
            .into_map())
    }
}

fn resource(kind: i8, name: &str, keys: &[&str]) -> DescribeConfigsResource {
    let text = |text: &str| StrBytes::from_string(text.to_owned());
    DescribeConfigsResource::default()
        .with_resource_type(kind)
        .with_resource_name(text(name))
        .with_configuration_keys(Some(keys.iter().map(|key| text(key)).collect()))
}

fn incomplete() -> ClientError {
    ClientError::Incomplete("DescribeConfigs".into())
}

fn results(response: ResponseKind) -> Result<Vec<DescribeConfigsResult>, ClientError> {
    match response {
        ResponseKind::DescribeConfigs(response) => Ok(response.results),
        _ => Err(incomplete()),
    }
}

fn configs(result: &DescribeConfigsResult) -> Result<Configs, ClientError> {
    outcome("DescribeConfigs", Some(result.error_code))?;
    let set =
        result.configs.iter().filter_map(|config| Some((config.name.to_string(), config.value.as_ref()?.to_string())));
    Ok(set.into_map())
}
