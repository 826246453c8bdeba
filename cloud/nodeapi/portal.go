package nodeapi

// OperatePath is where an operator's tool does what the pages offer: POST a form to it with
// an action's name behind, login and password in the header.
const OperatePath = "/operate/"

// CodeHeader carries the code of the second factor.
const CodeHeader = "X-Second-Factor"

// CompliancePath is where an auditor's tool fetches the file for a span of time.
const CompliancePath = "/operate/compliance/file"

// Audited is the answer at CompliancePath.
type Audited struct {
	Name string `json:"name"`
	File []byte `json:"file"`
}
