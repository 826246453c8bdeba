<?xml version="1.0" encoding="UTF-8"?>
<POOR_IN200901UV ITSVersion="XML_1.0" xmlns="urn:hl7-org:v3">
 <id root="2.16.156.10011.2.5.1.1" extension="aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"/>
 <creationTime value="20300107090000"/>
 <interactionId root="2.16.156.10011.2.5.1.2" extension="POOR_IN200901UV"/>
 <processingCode code="P"/>
 <processingModeCode/>
 <acceptAckCode code="AL"/>
 <receiver typeCode="RCV">
  <device classCode="DEV" determinerCode="INSTANCE"><id><item root="2.16.156.10011.2.5.1.3" extension="HOSPITAL"/></id></device>
 </receiver>
 <sender typeCode="SND">
  <device classCode="DEV" determinerCode="INSTANCE"><id><item root="2.16.156.10011.2.5.1.3" extension="XIANGYI-01"/></id></device>
 </sender>
 <controlActProcess classCode="CACT" moodCode="EVN">
  <subject typeCode="SUBJ">
   <observationRequest classCode="OBS" moodCode="RQO">
    <id><item root="2.16.156.10011.1.24" extension="XY0001"/></id>
    <code/>
    <text value="示例项目"/>
    <statusCode code="active"/>
    <effectiveTime><low value="20300107090000"/></effectiveTime>
    <priorityCode code="R"><displayName value="常规"/></priorityCode>
    <author typeCode="AUT">
     <time value="20300107090000"/>
     <signatureText value="曾内科"/>
     <assignedEntity classCode="ASSIGNED">
      <id><item root="2.16.156.10011.1.4" extension="d01"/></id>
      <assignedPerson classCode="PSN" determinerCode="INSTANCE"><name><item><part value="曾内科"/></item></name></assignedPerson>
      <representedOrganization classCode="ORG" determinerCode="INSTANCE">
       <id><item root="2.16.156.10011.1.26" extension="--"/></id>
       <name/>
      </representedOrganization>
     </assignedEntity>
    </author>
    <verifier typeCode="VRF">
     <time value="20300107090000"/>
     <assignedEntity classCode="ASSIGNED">
      <id><item root="2.16.156.10011.1.4" extension="d01"/></id>
      <assignedPerson classCode="PSN" determinerCode="INSTANCE"><name><item><part value="曾内科"/></item></name></assignedPerson>
     </assignedEntity>
    </verifier>
    <component2>
     <observationRequest classCode="OBS" moodCode="RQO">
      <id><item root="2.16.156.10011.1.28" extension="XY0001"/></id>
      <code code="X01"><displayName value="示例项目"/></code>
      <statusCode/>
      <methodCode><item code="--"><displayName value="--"/></item></methodCode>
      <targetSiteCode><item code="--"><displayName value="--"/></item></targetSiteCode>
      <location typeCode="LOC">
       <time><any value="20300107090000"/></time>
       <serviceDeliveryLocation classCode="SDLOC">
        <serviceProviderOrganization classCode="ORG" determinerCode="INSTANCE">
         <id><item root="2.16.156.10011.1.26" extension="--"/></id>
         <name/>
        </serviceProviderOrganization>
       </serviceDeliveryLocation>
      </location>
     </observationRequest>
    </component2>
    <subjectOf6 contextConductionInd="false">
     <seperatableInd value="false"/>
     <annotation><text value="--"/><statusCode code="completed"/><author><assignedEntity classCode="ASSIGNED"/></author></annotation>
    </subjectOf6>
    <componentOf1 contextConductionInd="false" typeCode="COMP">
     <encounter classCode="ENC" moodCode="EVN">
      <id><item root="2.16.156.10011.1.11" extension="XY0001"/></id>
      <code code="1" codeSystem="2.16.156.10011.2.3.1.271" codeSystemName="患者类型代码表"><displayName value="门诊"/></code>
      <statusCode/>
      <subject typeCode="SBJ">
       <patient classCode="PAT">
        <id><item root="2.16.156.10011.2.5.1.4" extension="p1"/></id>
        <patientPerson classCode="PSN">
         <id><item root="2.16.156.10011.1.3" extension="990101195003071028"/></id>
         <name><item><part value="石大妹"/></item></name>
         <telecom/>
         <administrativeGenderCode codeSystem="2.16.156.10011.2.3.3.4" code="2"/>
         <birthTime value="19500307"><originalText value="79"/></birthTime>
         <addr/>
        </patientPerson>
       </patient>
      </subject>
      <location typeCode="LOC">
       <time/>
       <serviceDeliveryLocation classCode="SDLOC">
        <location classCode="PLC" determinerCode="INSTANCE">
         <id><item extension="--"/></id>
         <name/>
         <asLocatedEntityPartOf classCode="LOCE">
          <location classCode="PLC" determinerCode="INSTANCE"><id><item extension="--"/></id><name/></location>
         </asLocatedEntityPartOf>
        </location>
        <serviceProviderOrganization classCode="ORG" determinerCode="INSTANCE">
         <id><item extension="--"/></id>
         <name/>
         <asOrganizationPartOf classCode="PART">
          <wholeOrganization classCode="ORG" determinerCode="INSTANCE"><id><item extension="--"/></id><name/></wholeOrganization>
         </asOrganizationPartOf>
        </serviceProviderOrganization>
       </serviceDeliveryLocation>
      </location>
      <pertinentInformation1 typeCode="PERT">
       <observationDx classCode="OBS" moodCode="EVN">
        <code codeSystem="2.16.156.10011.2.5.1.10" code="--"><displayName value="--"/></code>
        <statusCode code="active"/>
        <effectiveTime><any value="20300107090000"/></effectiveTime>
        <value codeSystem="2.16.156.10011.2.3.3.11" code="--"><displayName value="--"/></value>
       </observationDx>
      </pertinentInformation1>
     </encounter>
    </componentOf1>
   </observationRequest>
  </subject>
 </controlActProcess>
</POOR_IN200901UV>
