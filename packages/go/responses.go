package bellwether

// Injected is a fault at the time of the call that returned it.
type Injected struct {
	ID   int    `json:"id"`
	Kind string `json:"kind"`
	// Node is the node that it applies to, or nil.
	Node   *int `json:"node"`
	Struck int  `json:"struck"`
	Active bool `json:"active"`
}

// Verdict says whether the broker kept its guarantees. An incomplete check is never OK.
type Verdict struct {
	OK            bool      `json:"ok"`
	Complete      bool      `json:"complete"`
	Events        int       `json:"events"`
	Violations    []Finding `json:"violations"`
	NotGuaranteed []Finding `json:"not_guaranteed"`
	Lost          []Loss    `json:"lost"`
	Summary       string    `json:"summary"`
	// Application is what went wrong for the clients. It leaves the verdict OK.
	Application []Problem `json:"application"`
}

// Problem is something that went wrong for a client, such as a record that its retry appended twice.
type Problem struct {
	Kind      string `json:"kind"`
	ClientID  string `json:"client_id"`
	Topic     string `json:"topic"`
	Partition *int   `json:"partition"`
	Offset    *int64 `json:"offset"`
	Key       string `json:"key"`
	Why       string `json:"why"`
}

// ACL is an ACL that a principal has needed.
type ACL struct {
	Principal    string `json:"principal"`
	ResourceType string `json:"resource_type"`
	Name         string `json:"name"`
	Operation    string `json:"operation"`
	// API is the API of a request that needed the ACL.
	API string `json:"api"`
	// Denied counts how often it was denied.
	Denied int `json:"denied"`
	// Options are the options of kafka-acls.sh that add the ACL.
	Options string `json:"options"`
}

// Finding is a guarantee that was violated or does not apply. `bellwether spec ID` explains it.
type Finding struct {
	ID    string `json:"id"`
	Topic string `json:"topic"`
	Why   string `json:"why"`
}

// Loss counts the acknowledged records that a partition's leader lacks.
type Loss struct {
	Topic     string `json:"topic"`
	Partition int    `json:"partition"`
	Records   int    `json:"records"`
}

// ControlError means that the broker refused a call.
type ControlError struct {
	// Status is the HTTP status: 504 if a wait timed out.
	Status int `json:"-"`
	// Message is the broker's own text.
	Message string `json:"error"`
}

func (e *ControlError) Error() string { return e.Message }

// VerdictError means that the broker violated a guarantee, or that the check was incomplete.
type VerdictError struct{ Verdict Verdict }

func (e *VerdictError) Error() string {
	text := e.Verdict.Summary
	for _, violation := range e.Verdict.Violations {
		text += "\n" + violation.Why
	}
	return text
}
