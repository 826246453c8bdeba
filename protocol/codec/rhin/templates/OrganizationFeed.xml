<OrganizationFeed xmlns="http://www.chiss.org.cn/rhin/2015" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance">
  <organization>
    <statusCode value="{{.Status}}"/>
    {{- if .From}}
    <extension>
      <name value="urn:xiangyi:licence-period"/>
      <value xsi:type="Period"><start value="{{.From}}"/>{{with .Until}}<end value="{{.}}"/>{{end}}</value>
    </extension>
    {{- end}}
    <identifier><system value="urn:oid:2.16.156.10011.1.5"/><value value="{{.ID}}"/></identifier>
    <name value="{{.Name}}"/>
    {{with .Address}}<address><text value="{{.}}"/></address>{{end}}
    {{with .Phone}}<telecom><use value="Telephone"/><value value="{{.}}"/></telecom>{{end}}
  </organization>
</OrganizationFeed>
