# SaslAuthenticate on a listener without SASL.
- step: The name and password of PLAIN
  SaslAuthenticate all: {authBytes: "hex:006100 62"}
- step: Nothing at all
  SaslAuthenticate all: {authBytes: ""}
- step: Null closes the connection
  SaslAuthenticate all: {authBytes: null}
- step: The client goes on as before
  Metadata 1: {topics: []}
