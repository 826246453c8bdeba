package menu

import "xiangyi/protocol/care"

// linkedFrom names, for an entry, the pages on which the need for it arises. A post that reaches one of them gets a link
// there instead of a menu entry, unless it uses the entry daily or keeps it. The links must form no cycle.
var linkedFrom = map[string][]string{
	// Patients and visits.
	"/identity/residents": {"/identity/find"},
	"/identity/changes":   {"/identity/residents"},
	"/away":               {"/identity/find"},
	"/record/withheld":    {"/identity/find"},
	"/privacy/requests":   {"/identity/find"},
	"/visit/register":     {"/appointment/today"},
	"/advice":             {"/followup"},
	"/followup/rates":     {"/followup", "/dashboard"},
	"/verify":             {"/report", "/printing"},
	"/report/prints":      {"/report", "/audit"},

	// Medicines and fees.
	"/prescription/findings":      {"/prescription"},
	"/medicine":                   {"/prescription/stock", "/prescription"},
	"/prescription/stock":         {"/prescription"},
	"/prescription/stock-report":  {"/prescription/stock"},
	"/prescription/offline-rules": {"/medicine"},
	"/prescription/couriers":      {"/medicine"},
	"/catalogue/prices":           {"/payment/till", "/order/catalogue", "/prescription"},

	// The county's services and staff.
	"/appointment/bookings":  {"/appointment/schedules"},
	"/appointment/displaced": {"/appointment/schedules"},
	"/consult/agreements":    {"/consult/list"},
	"/order/catalogue":       {"/order/work"},
	"/feedback/figures":      {"/dashboard"},
	"/correction":            {"/record/quality"},
	"/ending":                {"/identity/staff"},
	"/identity/locums":       {"/identity/staff"},
	"/identity/covers":       {"/identity/staff"},
	"/notifiable/filers":     {"/identity/staff"},
	"/signature/keys":        {"/identity/staff"},

	// Access logs and privacy.
	"/audit/bulk":       {"/audit", "/identity/residents"},
	"/privacy/openings": {"/audit"},
	"/visiting/review":  {"/audit"},
	"/identity/forms":   {"/compliance"},
	"/privacy/ledger":   {"/compliance"},
	"/privacy/ended":    {"/compliance"},
	"/privacy/tables":   {"/compliance"},
	"/privacy/purposes": {"/privacy/register"},
	"/privacy/shares":   {"/privacy/register"},
	"/privacy/research": {"/privacy/register"},

	// Machines and set-up.
	"/delivery":            {"/fleet/health", "/appointment/bookings"},
	"/equipment":           {"/fleet/health"},
	"/stations":            {"/fleet/health"},
	"/nodes":               {"/fleet/health"},
	"/fleet":               {"/fleet/health"},
	"/catalogue/places":    {"/stations"},
	"/catalogue/terminals": {"/equipment"},
	"/printing":            {"/equipment"},
	"/speech":              {"/equipment"},
	"/onboarding":          {"/setup", "/appointment/schedules"},
	"/setup/services":      {"/setup", "/catalogue/items"},
	"/roll":                {"/setup"},
}

// keptBy names the roles that keep a linked entry in their menu, because they maintain what it shows.
var keptBy = map[string][]care.Role{
	"/catalogue/prices":    {care.Supervisor},
	"/catalogue/places":    {care.Operator},
	"/catalogue/terminals": {care.Operator},
	"/nodes":               {care.Operator},
}

// foreignTo names the roles that may open an entry which is not their work. Unless it is daily, their menu leaves it out
// even where no page links to it. The search finds it, and so does a task, counter or refusal that needs it.
var foreignTo = map[string][]care.Role{
	"/verify":           care.Staff,
	"/audit/bulk":       care.Staff,
	"/catalogue/prices": {care.Security, care.Auditor},
	"/delivery":         {care.CountyDoctor},
	"/setup":            {care.Scheduler, care.Pharmacist},
	"/privacy/ledger":   {care.Operator},
	"/privacy/purposes": {care.Operator},
}

// account lists the personal settings, which stand under the user's name.
var account = []string{"/signature/mine", "/identity/password", "/identity/factor", "/identity/computer"}
